// Deploys the network that Pulumi.<stack>.yaml describes.
export { default } from "consortium/program";
