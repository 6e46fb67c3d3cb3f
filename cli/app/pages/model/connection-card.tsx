import type { ReactElement } from "react";
import { Button } from "../../../ui/parts/button.tsx";
import { Card } from "../../../ui/parts/card.tsx";
import type { ModelSettings, TestResult } from "../../../workspace/api/model/connection.ts";
import { ConfirmButton } from "../../controls/confirm-button.tsx";
import { ErrorNotice } from "../../controls/error-notice.tsx";
import { useAction } from "../../data/use-workspace.ts";
import { ModelWait } from "../../model/model-wait.tsx";
import { useModelCall } from "../../model/use-model-call.ts";
import { TestResults } from "./test-results.tsx";
import { WhatIsSent } from "./what-is-sent.tsx";

const KEY_PLACES: Partial<Record<ModelSettings["keyPlace"], string>> = {
  file: "Key saved on this computer",
  memory: "Key kept until kata stops",
};

interface Props {
  readonly settings: ModelSettings;
  readonly result: TestResult | undefined;
  readonly onResult: (result: TestResult | undefined) => void;
  readonly onChange: () => void;
  readonly onDisconnected: () => void;
}

export function ConnectionCard(props: Props): ReactElement {
  const { settings, result, onResult, onChange, onDisconnected } = props;
  const { keyPlace, ...connection } = settings;
  const call = useModelCall();
  const disconnect = useAction(async ({ model }) => {
    await model?.disconnect();
    onDisconnected();
  });

  async function test(): Promise<void> {
    onResult(undefined);
    onResult(await call.start((api, options) => api.testCall(connection, options)));
  }

  return (
    <Card as="section">
      <h2>
        <span translate="no">{settings.model}</span> is connected
      </h2>
      <WhatIsSent address={settings.address} />
      <TestResults result={result} />
      <div className="button-row">
        <Button onClick={() => void test()}>Test</Button>
        <Button onClick={onChange}>Change</Button>
        <ConfirmButton
          question="Disconnect your model?"
          consequence="kata deletes its copy of your key, and sends nothing more. Your work stays."
          action="Disconnect"
          onConfirm={() => disconnect.mutate()}
        >
          Disconnect
        </ConfirmButton>
        <small className="soft">{KEY_PLACES[keyPlace]}</small>
      </div>
      <ModelWait call={call}>Testing</ModelWait>
      <ErrorNotice error={disconnect.error} />
    </Card>
  );
}
