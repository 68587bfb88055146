import { expect, test } from "vitest";
import { referenceStack, settingsOf } from "../../../test/support/topology/stack.js";
import { imagesScript, parseImages } from "../../operations/inspect/images-read.js";
import { selectServices } from "../../operations/selection.js";
import { planNetwork } from "../../topology/plan/plan.js";
import { imageRows, imagesText } from "./images.js";

const plan = planNetwork(settingsOf(referenceStack()), { stack: "dev" });
const services = selectServices(plan, ["kafka1", "kafka2", "kafka3"]);
const k1 = `container {"Name":"/dev-kafka1","Image":"sha256:0123456789abcdef","State":{},"Config":{}}
container {"Name":"/dev-kafka9","Image":"sha256:fedcba9876543210","State":{},"Config":{}}
container {"Name":"/dev-gone","Image":"sha256:00000000000000","State":{},"Config":{}}
image {"id":"sha256:0123456789abcdef","bytes":1610612736,"architecture":"amd64","digests":["10.0.0.1:5000/fabric-kafka@sha256:ddddddddddddeeee"],"tags":null}
image {"id":"sha256:fedcba9876543210","bytes":1048576,"architecture":"arm64","digests":[],"tags":["consortium/kafka:fedcba987654"]}
`;
const held = new Map([
  ["k1", parseImages(k1)],
  ["k2", parseImages("")],
]);

test("the table lists the loaded and pulled images of planned and unplanned containers", () => {
  expect(
    imagesText(imageRows(plan, services, held, "all")),
  ).toBe(`SERVICE                   SERVER  IMAGE                          DIGEST        ID            ARCH   SIZE
kafka1                    k1      fabric-kafka                   dddddddddddd  0123456789ab  amd64  1.5 GiB
kafka2                    k2      fabric-kafka                   -             -             -      -
kafka3                    k3      fabric-kafka                   -             -             -      -
dev-kafka9 (not planned)  k1      consortium/kafka:fedcba987654  -             fedcba987654  arm64  1 MiB
dev-gone (not planned)    k1      -                              -             000000000000  -      -
`);
});

test("a selection returns only the selected services, with all image details", () => {
  expect(imageRows(plan, services.slice(0, 1), held, "selected")).toEqual([
    {
      server: "k1",
      service: "kafka1",
      container: "dev-kafka1",
      planned: "fabric-kafka",
      id: "sha256:0123456789abcdef",
      bytes: 1_610_612_736,
      architecture: "amd64",
      digests: ["10.0.0.1:5000/fabric-kafka@sha256:ddddddddddddeeee"],
      tags: [],
    },
  ]);
});

test("unexpected server output is an error", () => {
  expect(() => parseImages("Cannot connect to the Docker daemon\n")).toThrow(
    "unexpected line in the image listing: Cannot connect",
  );
});

test("the script filters by the stack label and quotes the stack name", () => {
  expect(imagesScript("dev")).toContain("docker ps -a --filter label=consortium.stack=dev");
  expect(imagesScript("it's")).toContain(`'label=consortium.stack=it'\\''s'`);
});
