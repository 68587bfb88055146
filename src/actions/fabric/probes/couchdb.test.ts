import { describe, expect, test } from "vitest";
import { findCouchDBProblem } from "./couchdb.js";

describe("unknown databases", () => {
  const listed = (...names: string[]) => ({ "/_all_dbs": { status: 200, body: JSON.stringify(names) } });
  const note = { "/fabric__internal/dataformatVersion": { status: 200, body: '{"Version":"2.0"}' } };

  test.each([
    { what: "without databases", answers: listed("_replicator", "_users"), unfit: undefined },
    {
      what: "partly initialised by a peer",
      answers: listed("_users", "fabric__internal"),
      unfit: undefined,
    },
    {
      what: "populated by a peer",
      answers: { ...listed("fabric__internal", "mychannel_", "mychannel_mycc"), ...note },
      unfit: undefined,
    },
    {
      what: "with unknown databases",
      answers: listed("_users", "a", "b", "c", "d"),
      unfit:
        "holds databases that its peer did not create (a, b, c, …); a peer needs a dedicated CouchDB that is empty at first start",
    },
    {
      what: "written to by a running peer after data loss",
      answers: listed("fabric__internal", "mychannel_"),
      unfit:
        "holds databases that its peer did not create (mychannel_); a peer needs a dedicated CouchDB that is empty at first start",
    },
  ])("the check of a CouchDB instance $what returns $unfit", async ({ answers, unfit }) => {
    const known: Readonly<Record<string, { status: number; body: string }>> = answers;
    const found = await findCouchDBProblem(async (path) => known[path] ?? { status: 404, body: "{}" }, "rm");
    expect(found?.split(".\nIf its data is not needed, rm\n")[0]).toBe(unfit);
  });
});

test.each([
  { status: 401, problem: "rejects the password that its peer will use" },
  { status: 403, problem: "has locked its peer out" },
])("status $status is about the login, and is no reason to delete data", async ({ status, problem }) => {
  const found = await findCouchDBProblem(async () => ({ status, body: "{}" }), "docker volume rm");
  expect(found).toContain(problem);
  expect(found).not.toContain("docker volume rm");
});
