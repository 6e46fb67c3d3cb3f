replace:
  "- `ctx.id`,": |-
    Return an instance of your own subclass of `NodeHandlers`. Requests, replies and messages are plain JSON data, such as dicts. A tuple arrives as a list.

    - `ctx.id`,
  "on_message(from, message)": "on_message(sender, message)"
