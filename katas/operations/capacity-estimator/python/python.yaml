floats: [Workload.*, Estimate.*, requests_per_second, service_time_ms, max_utilization, bytes]
defaults:
  media_fraction: 0
  bytes_per_media: 0
  peak_factor: 1
  replication: 1
  base: 1000
renames:
  bytes: size
