import type { ReactNode } from "react";
import { ADDRESS } from "../../workspace/api/addresses.ts";
import { useModel } from "./use-model.ts";

/** Says what a feature sends, and to which host. @param sends such as "Your words and design" */
export function ModelNotice({ sends }: { readonly sends: string }): ReactNode {
  const model = useModel();
  if (model === null) return null;
  return (
    <p className="model-notice soft">
      {sends} go to {new URL(model.address).host}. <a href={`#${ADDRESS.model}`}>Settings</a>
    </p>
  );
}
