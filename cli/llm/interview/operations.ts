import type { InterviewApi } from "../../workspace/api/model/interview.ts";
import type { ModelHost } from "../client/model-host.ts";

export function interviewOperations(_host: ModelHost): InterviewApi {
  return { interview: () => Promise.reject(new Error("not built yet")) };
}
