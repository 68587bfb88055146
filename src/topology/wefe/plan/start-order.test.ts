import { expect, test } from "vitest";
import { inStartOrder } from "./start-order.js";

test.each([
  { after: {}, order: ["a", "b", "c"] },
  { after: { a: ["c"] }, order: ["c", "a", "b"] },
  { after: { a: ["b"], b: ["c"] }, order: ["c", "b", "a"] },
  { after: { a: ["of another side"] }, order: ["a", "b", "c"] },
])("with the dependencies $after, a side starts $order", ({ after, order }) => {
  const services = ["of another side", "c", "b", "a"].map((name) => ({ name, after: Object(after)[name] }));
  const started = inStartOrder(Object({ services: ["a", "b", "c"] }), Object({ services }));
  expect(started.map(({ name }) => name)).toEqual(order);
});
