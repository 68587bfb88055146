// The cheapest Pulumi program with a given number of resources. What it costs, no change of the product can save.
import { RandomId } from "@pulumi/random";

Error.stackTraceLimit = 0;
for (let index = 0; index < Number(process.env.FLOOR_RESOURCES); index++)
  new RandomId(`id${index}`, { byteLength: 8 });
