import { expect, test } from "vitest";
import { images } from "../../../config/images-schema.js";
import type { PlannedService } from "../model/service.js";
import { configuredPodImages } from "./images.js";

test.each([
  { image: "pulled", imagePullPolicy: "IfNotPresent" },
  { image: "r.internal/direct:1", imagePullPolicy: "IfNotPresent" },
  { image: "archived", imagePullPolicy: "Never" },
])("only an archived image must already be on the node: $image", ({ image, imagePullPolicy }) => {
  const settings = images.parse({ archives: "archives", references: { pulled: "r.internal/pulled:1" } });
  expect(configuredPodImages(settings).of({ image } as PlannedService)).toMatchObject({ imagePullPolicy });
});
