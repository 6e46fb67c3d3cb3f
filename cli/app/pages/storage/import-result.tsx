import type { ReactElement } from "react";
import { plural } from "../../../../graders/model/index.ts";
import { Banner } from "../../../ui/parts/banner.tsx";
import type { Imported } from "../../../workspace/api/storage.ts";

const MAX_NAMES = 8;
const IF_MISSING: Readonly<Record<string, string>> = {
  ".kata":
    "The zip has no .kata folder, so your grades, plan and card history are missing. That folder is hidden: zip your whole practice folder, not the files in it.",
  attempts: "The zip has no attempts folder, so it brought no code for katas.",
  worksheets: "The zip has no worksheets folder, so it brought no designs.",
  mocks: "The zip has no mocks folder, so it brought no mock interviews.",
  interviews: "The zip has no interviews folder, so it brought no interviews from the terminal.",
  repairs: "The zip has no repairs folder, so it brought no repairs.",
};

export function ImportResult({ fileCount, missing, leftOut }: Imported): ReactElement {
  const names = leftOut.length > MAX_NAMES ? [...leftOut.slice(0, MAX_NAMES), "…"] : leftOut;
  return (
    <Banner className="import-result" tone={missing.length > 0 ? "warn" : "good"}>
      <p>
        <strong>{`Imported ${fileCount} ${plural(fileCount, "file")}.`}</strong>
      </p>
      {missing.map((folder) => (
        <p key={folder}>{IF_MISSING[folder]}</p>
      ))}
      {names.length > 0 && (
        <p>{`These are outside the folders that kata reads, and were left out: ${names.join(", ")}`}</p>
      )}
    </Banner>
  );
}
