import { DefaultReporter, type TestCase, type TestModule, type TestModuleState } from "vitest/node";

/** Shows progress in a terminal, then the failures and the totals. It lists nothing that passed. */
export class ShortReporter extends DefaultReporter {
  protected override printTestModule(testModule: TestModule): void {
    if (testModule.state() === "failed") super.printTestModule(testModule);
  }

  protected override printTestCase(moduleState: TestModuleState, test: TestCase): void {
    if (test.result().state === "failed") super.printTestCase(moduleState, test);
  }
}
