#!/usr/bin/env bash
# Runs a batch on the nodes of a Slurm job, and returns its exit code.
#
#   sbatch [--nodes=16 --time=4:00:00 ...] examples/slurm_job.sh LIST OUT [OPTIONS of vidinpaint batch ...]
#
# The list, the clips and OUT must be on the shared file system, or URLs. Run `ray get-auth-token --generate` once before.
# Shortly before its time limit the job is queued again, and then continues where it has stopped.
#SBATCH --nodes=4 --ntasks-per-node=1 --cpus-per-task=32 --exclusive --time=12:00:00
#SBATCH --requeue --signal=B:USR1@120 --open-mode=append
set -euo pipefail
list=$1 out=$2
shift 2
export RAY_AUTH_MODE=token
head=$SLURMD_NODENAME cores=$SLURM_CPUS_PER_TASK others=$((SLURM_JOB_NUM_NODES - 1))
trap 'scontrol requeue "$SLURM_JOB_ID"' USR1 # Slurm by itself does so only where a node fails or is needed elsewhere

# What srun has started ends with the job.
on_head=(srun --overlap --nodes=1 --ntasks=1 --cpus-per-task="$cores" --nodelist="$head")
"${on_head[@]}" ray start --head --port=6379 --num-cpus=$((cores - 1)) --include-dashboard=false --block &
until (: <"/dev/tcp/$head/6379") 2>/dev/null; do
  kill -0 $! # ends the job if the head has failed
  sleep 1
done
if ((others)); then
  srun --nodes=$others --ntasks=$others --cpus-per-task="$cores" --exclude="$head" \
    ray start --address="$head:6379" --num-cpus="$cores" --block &
fi
# In the background, because bash handles no signal while it runs a command. Slurm ends Ray, too: nothing can drain.
"${on_head[@]}" vidinpaint batch "$list" -o "$out" --runner ray --address "$head:6379" --config cluster \
  --workers $((SLURM_JOB_NUM_NODES * cores - 1)) --drain 0 "$@" &
wait $!
