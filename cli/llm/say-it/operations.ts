import type { SayItApi } from "../../workspace/api/model/say-it.ts";
import type { ModelHost } from "../client/model-host.ts";

export function sayItOperations(_host: ModelHost): SayItApi {
  return { translate: () => Promise.reject(new Error("not built yet")) };
}
