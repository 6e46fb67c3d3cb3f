"""What a budget times instead of the reference, in a pack for students."""


def busy_loop(steps: int) -> None:
    """Arithmetic and a dict, as in stand-in.ts. Packs record costs in its steps, so never change it."""
    seen: dict[int, int] = {}
    state = 1
    for _ in range(steps):
        state = (state * 75 + 74) % 65_537
        key = state >> 8
        seen[key] = (seen.get(key, 0) + 1) & 0xFF
