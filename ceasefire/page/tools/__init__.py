"""The web app's further tools: comparisons, the plan designer, results folders, talks and seats."""
