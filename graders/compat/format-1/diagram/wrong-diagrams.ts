import type { System } from "../../../designs/task/system.ts";
import { modelDiagram } from "./model-diagram.ts";

/** Client, balancer, service, queue, worker and one store of each kind: it would fit any system. */
const STOCK_DIAGRAM = `flowchart LR
  C[Client] --> LB[Load balancer x2] --> S[Service x2] -.-> K[Kafka cluster] -.-> W[Worker x2]
  S & W --> R[Cache cluster] & DB[(DB replicated)] & E[Elasticsearch] & O[S3] & P[External provider]
  C --> CDN[CDN] --> O`;

/** Diagrams that must earn nothing for their flows, by their slip. */
export function wrongDiagrams(system: System): Record<string, string> {
  return {
    "boxes without arrows": modelDiagram({ ...system, edges: [] }),
    "a stock diagram": STOCK_DIAGRAM,
  };
}
