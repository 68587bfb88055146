// The cheapest Pulumi program with a given number of resources. What it costs, no change of the product can save.
Error.stackTraceLimit = 0;
const { RandomId } = require("@pulumi/random");

for (let index = 0; index < Number(process.env.FLOOR_RESOURCES); index++)
  new RandomId(`id${index}`, { byteLength: 8 });
