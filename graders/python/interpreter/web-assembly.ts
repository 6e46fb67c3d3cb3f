/** The global `WebAssembly`, which Node's types lack. */
export const WASM = Reflect.get(globalThis, "WebAssembly") as {
  compile(bytes: Uint8Array): Promise<object>;
  instantiate(module: object, imports: object): Promise<{ exports: unknown }>;
  Global: new (type: { value: "i32"; mutable: true }) => object;
  Module: { imports(module: object): { kind: string; name: string }[] };
};
