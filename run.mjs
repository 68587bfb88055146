/** Entry point of the Pulumi program. */
import { load } from "./bundle.mjs";

export default (await load("index")).default;
