import { TestRunner } from "vitest";

/** False under `npm test` and `npm run test:e2e`, which run a fixed sample of the cases of some tests. */
export const isFullRun = () => TestRunner.matchesTags(["full"]);
