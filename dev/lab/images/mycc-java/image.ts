import { cachePath, checkoutPath } from "../../../../src/runtime/checkout.js";
import { run } from "../../../../src/runtime/process.js";
import { baseEntries } from "../base.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { jarEntries, jarFolder } from "../java.js";
import { jreEntries } from "../jre.js";
import { folderEntries } from "../layer.js";

const folder = checkoutPath("dev", "lab", "images", "mycc-java");
const pom = `${folder}/pom.xml`;

/** See README.md in this directory. */
export const myccJava: LabImage = {
  name: "mycc-java",
  version: "1.0",
  inputs: [
    folder,
    ...["base.ts", "java.ts", "jre.ts"].map((file) => checkoutPath("dev", "lab", "images", file)),
  ],
  async content(onLine) {
    const classes = cachePath("images", "parts", "mycc-java");
    await run([
      "javac",
      "-cp",
      `${await jarFolder(pom, onLine)}/*`,
      "-d",
      classes,
      `${folder}/Accounts.java`,
    ]);
    return {
      config: {
        env: [searchPath],
        entrypoint: [
          "/opt/java/bin/java",
          "-XX:TieredStopAtLevel=1",
          "-cp",
          "/chaincode:/chaincode/*",
          "Accounts",
        ],
        labels: originLabels("mycc-java", "1.0", "Maven Central, OpenJDK of this machine"),
      },
      layers: [
        await baseEntries(),
        await jreEntries(onLine),
        [...(await jarEntries(pom, "/chaincode", onLine)), ...(await folderEntries("/chaincode", classes))],
      ],
    };
  },
};
