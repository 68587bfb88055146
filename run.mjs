/** Entry point of the Pulumi program, exported as `consortium/program`. */
import { load } from "./bundle.mjs";

export default (await load("index")).default;
