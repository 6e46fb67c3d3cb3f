import { type Question, typeService } from "./type-service.ts";

const loading = fetch("declarations.json").then(async (response) =>
  typeService(new Map((await response.json()) as [string, string][])),
);

addEventListener("message", ({ data, ports: [port] }: MessageEvent<Question>) => {
  void loading.then((answer) => port?.postMessage(answer(data)));
});
