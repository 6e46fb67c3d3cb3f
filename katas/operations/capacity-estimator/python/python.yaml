floats: [Workload.*, Estimate.*, requests_per_second, service_time_ms, max_utilization, bytes]
defaults:
  media_fraction: 0
  bytes_per_media: 0
  peak_factor: 1
  replication: 1
  base: 1000
renames:
  bytes: size
example: |
  chat = estimate(
      Workload(
          daily_users=50_000_000,
          actions_per_user_per_day=40,
          write_fraction=0.5,  # a billion messages sent each day, and a billion read
          bytes_per_write=100,
          bytes_per_read=100,
          retention_days=365,
          peak_factor=3,
      )
  )
  chat.stored_bytes  # 36.5e12, or 36.5 TB

  peak = Load(
      requests_per_second=chat.peak_requests_per_second,  # about 69,000
      service_time_ms=20,
      slots_per_server=100,
      max_utilization=0.5,
  )
  servers_needed(peak)  # 28, where the average would suggest 10
replace:
  "as `String` would, without trailing zeros after the point.": 'as `f"{x:g}"` would: `1.5` and `2`, not `1.50` and `2.0`.'
  "`Number(x.toPrecision(3))` rounds to three significant digits and drops trailing zeros.": '`float(f"{x:.3g}")` rounds to three significant digits.'
