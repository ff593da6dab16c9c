"""The public statistics ("figures" in tables and in the API): how people have rated, and what departments have done
after bad ratings. They are saved as counts."""
