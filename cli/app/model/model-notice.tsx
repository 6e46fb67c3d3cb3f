import type { ReactNode } from "react";
import { ADDRESS } from "../../workspace/api/addresses.ts";
import type { TokenUsage } from "../../workspace/api/model/connection.ts";
import { useModel } from "./use-model.ts";

const BRIEF = new Intl.NumberFormat("en-US", { notation: "compact" });

/** Says what a feature sends, and to which host. @param sends such as "Your words and design" */
export function ModelNotice({ sends }: { readonly sends: string }): ReactNode {
  const model = useModel();
  if (model === null) return null;
  return (
    <p className="model-notice soft">
      {sends} go to {new URL(model.address).host}.{" "}
      <a href={`#${ADDRESS.model}`} title="Your model's settings">
        {linkText(model.usage)}
      </a>
    </p>
  );
}

function linkText(usage: TokenUsage | undefined): string {
  if (usage === undefined || usage.total === 0) return "Settings";
  return `${usage.estimated > 0 ? "~" : ""}${BRIEF.format(usage.total)} tokens today`;
}
