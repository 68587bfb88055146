import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { baseEntries } from "../base.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { jarEntries, loggingVariable, noStartScript } from "../java.js";
import { jreEntries } from "../jre.js";

const folder = checkoutPath("dev", "lab", "images", "fabric-kafka");
/** As in apache/kafka. */
const appuser = 1000;
const volumes = ["/etc/kafka/secrets", "/var/lib/kafka/data", "/mnt/shared/config"];

/** See README.md in this directory. */
export const fabricKafka: LabImage = {
  name: "fabric-kafka",
  version: "3.9.1",
  inputs: [
    folder,
    ...["base.ts", "java.ts", "jre.ts"].map((file) => checkoutPath("dev", "lab", "images", file)),
  ],
  async content(onLine) {
    return {
      config: {
        env: [
          `PATH=/opt/java/bin:${searchPath.replace("PATH=", "")}`,
          "JAVA_HOME=/opt/java",
          loggingVariable,
        ],
        user: "appuser",
        command: noStartScript,
        volumes,
        ports: ["9092/tcp"],
        labels: originLabels("fabric-kafka", "3.9.1", "Maven Central, OpenJDK of this machine"),
      },
      layers: [
        await baseEntries({ appuser }),
        await jreEntries(onLine),
        [
          ...(await jarEntries(`${folder}/pom.xml`, "/opt/kafka/libs", onLine)),
          ...["/opt/kafka", "/etc/kafka", "/var/lib/kafka", ...volumes].map(
            (path) => ({ kind: "directory", path, owner: appuser }) as const,
          ),
        ],
      ],
    };
  },
};
