import { DefaultReporter, type TestModule } from "vitest/node";

/** Shows progress in a terminal, then the failures and the totals. It lists no file that passed. */
export class ShortReporter extends DefaultReporter {
  protected override printTestModule(testModule: TestModule): void {
    if (testModule.state() === "failed") super.printTestModule(testModule);
  }
}
