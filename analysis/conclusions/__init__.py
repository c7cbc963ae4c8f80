"""Complete a sweep of cease-fires: store its tables and figures beside its runs."""
