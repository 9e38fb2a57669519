// What the bundler understands and the type checker must be told of.
declare module "*.css";
declare module "css-has-pseudo/browser" {
  export default function teachHas(page: Document): void;
}
