import { expect, test } from "vitest";
import { isCausedByInput, mismatches } from "./http/bad-input.ts";
import { serviceMethods } from "./service-methods.ts";

const { methods, socketMethods, shapes } = serviceMethods(`
  interface Point { x: number }
  export interface Stop extends Point { next?: Stop; isLast?: boolean }
  export interface Service {
    plan(request: Stop & { riders: readonly string[]; seats: Record<string, number> }): Promise<void>;
    watch(request: { trip: string | null }, socket: Socket): Promise<void>;
    onMessage?(body: string): Promise<void>;
    onRecords?(batch: Batch): Promise<void>;
    onWebhook?(event: Webhook): Promise<void>;
  }`);

test("clients cannot call the methods that are for the infrastructure", () => {
  expect([methods, socketMethods]).toEqual([["plan", "watch"], ["watch"]]);
});

test("an argument is checked against the types of the stub", () => {
  expect(mismatches({ x: 1, riders: [], seats: {}, extra: 1 }, shapes["plan"])).toEqual([]);
  expect(mismatches({ trip: null }, shapes["watch"])).toEqual([]);
  expect(mismatches({ isLast: 1, riders: ["a", 2], seats: { a: "1" } }, shapes["plan"])).toEqual([
    "x is missing",
    "isLast must be a boolean",
    "riders[1] must be a string",
    "seats.a must be a number",
  ]);
});

test("the client is not blamed for a value that the service made too long", () => {
  const error = new RangeError("db.write: a value has at most 16,384 characters, not 20,000");
  expect(isCausedByInput(error, { text: "short" })).toBe(false);
  expect(isCausedByInput(error, { text: "x".repeat(20_000) })).toBe(true);
});
