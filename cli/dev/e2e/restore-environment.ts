import { vi } from "vitest";

// vitest restores variables before each test, which is too late for what a file does while it loads.
vi.unstubAllEnvs();
