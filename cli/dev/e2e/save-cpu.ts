import { optimizeLess } from "../../../graders/katas/grading/run/optimize-less.ts";

// The setup of a test process. The tests keep every core busy, so V8's compiler competes with them.
optimizeLess();
