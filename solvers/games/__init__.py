"""Exact solutions of finite games: trees, equilibria, and the cease-fire with strategic responders."""
