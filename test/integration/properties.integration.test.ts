import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run } from "../../src/runtime/process.js";
import { overlayProperties } from "../../src/topology/wefe/plan/package/overlay/properties.js";
import { fabricPlanOf, referenceStack } from "../support/topology/stack.js";

/** Loads each file from a stream, as Kafka and Spring do, and prints its keys and values in base64. */
const loader = `public class Load {
  public static void main(String[] files) throws Exception {
    for (String file : files) {
      var properties = new java.util.Properties();
      properties.load(new java.io.FileInputStream(file));
      for (String key : properties.stringPropertyNames())
        System.out.println(String.join(" ", file, key, java.util.Base64.getEncoder().encodeToString(properties.getProperty(key).getBytes("UTF-8"))));
    }
  }
}`;

const numbered = (values: string[]) => Object.fromEntries(values.map((value, at) => [`m.${at}`, value]));

test("Java reads the properties of a broker and of a vendor's service as they were set", async () => {
  const words = ["RULE:(\\w+)\\.example/$1/", "Müller", "账本😀", "#a!b", "=:a", "\\u0041", "C:\\"];
  const kafkaProperties = numbered(words);
  const overlaid = numbered([...words, "  a b ", "a\r\nb=c\t\f", ""]);
  const stack = referenceStack();
  Object.assign(stack.fabric.ordering, { kafkaProperties });
  const broker = fabricPlanOf(stack, "prod").services.find(({ role }) => role === "kafka");
  const { source } = broker?.files.find(({ path }) => path.endsWith("/server.properties")) ?? {};
  const cwd = mkdtempSync(join(tmpdir(), "properties-"));
  writeFileSync(join(cwd, "Load.java"), loader);
  writeFileSync(join(cwd, "broker"), source?.kind === "text" ? source.text : "");
  writeFileSync(join(cwd, "vendor"), overlayProperties("f", "m.0 a\nm.4 b\nm.6: c\nend=\\", overlaid).text);

  const printed = await run(["java", "-XX:TieredStopAtLevel=1", "Load.java", "broker", "vendor"], { cwd });
  const rows = printed.split("\n").map((line) => line.split(" "));
  const loaded = (name: string) =>
    Object.fromEntries(
      rows.flatMap(([file, key, value = ""]) =>
        file === name ? [[key, String(Buffer.from(value, "base64"))]] : [],
      ),
    );
  expect(loaded("broker")).toMatchObject({ ...kafkaProperties, "min.insync.replicas": "2" });
  expect(loaded("broker")).toEqual(broker?.properties);
  expect(loaded("vendor")).toEqual({ ...overlaid, end: "" });
});
