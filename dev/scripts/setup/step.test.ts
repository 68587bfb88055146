import { expect, test } from "vitest";
import { parseGroups, type Step, selectSteps } from "./step.js";

const step = (id: string, group: Step["group"], ...needs: string[]): Step => ({
  id,
  title: id,
  group,
  needs,
  run: async () => ({ outcome: "present" }),
});

const all = [
  step("engine", "engine"),
  step("pulumi", "tools"),
  step("plugins", "plugins", "pulumi"),
  step("fabric", "tools"),
  step("images", "images", "fabric"),
  step("host-image", "images", "engine"),
];

test("without --only, all groups are selected", () => {
  expect(parseGroups(undefined)).toEqual(["tools", "plugins", "engine", "images"]);
});

test("groups are returned in canonical order, without duplicates or spaces", () => {
  expect(parseGroups("images, tools,images")).toEqual(["tools", "images"]);
});

test("an unknown group is rejected with the list of valid ones", () => {
  expect(() => parseGroups("tools,docker")).toThrow(
    "--only docker: choose from tools, plugins, engine, images",
  );
});

test.each([
  { only: "plugins", ids: ["pulumi", "plugins"] },
  { only: "engine", ids: ["engine"] },
  { only: "images", ids: ["engine", "fabric", "images", "host-image"] },
])("--only $only runs the steps $ids in order, including dependencies", ({ only, ids }) => {
  expect(selectSteps(all, parseGroups(only)).map(({ id }) => id)).toEqual(ids);
});
