import type { OpinionApi } from "../../workspace/api/model/opinion.ts";
import type { ModelHost } from "../client/model-host.ts";

export function opinionOperations(_host: ModelHost): OpinionApi {
  return { secondOpinion: () => Promise.reject(new Error("not built yet")) };
}
