"""Small things that are left floating where an object was: a hand or a racket that its masks missed."""
