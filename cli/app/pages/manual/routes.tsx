import type { ReactElement } from "react";
import { useRoute } from "wouter";
import { MANUAL_INDEX } from "../../../workspace/api/manual.ts";
import { ManualPage } from "./manual-page.tsx";

export function Routes(): ReactElement {
  const [, params] = useRoute("/manual/*");
  const [name, section] = (params?.["*"] ?? "").split(":");
  return <ManualPage key={name} name={name || MANUAL_INDEX} section={section} />;
}
