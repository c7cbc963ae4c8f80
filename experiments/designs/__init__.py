"""Read and check studies, and expand them into design points, arms and shards."""
