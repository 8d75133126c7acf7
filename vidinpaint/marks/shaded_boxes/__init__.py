"""The dark, half-transparent box behind a subtitle: what it lets through corrects what was inpainted."""
