import { requestJson } from "./http.js";

/** @type {Row | undefined} */
let openApi;

/**
 * Returns the declared attributes of an object, from the broker's OpenAPI document.
 * @param {Kind} kind
 * @returns {Promise<{key: Row, settings: Row[]}>}
 */
export async function declaredAttributes(kind) {
  openApi ??= await requestJson("GET", "openapi.json");
  const { properties } = openApi.components.schemas[kind.schema];
  const settings = Object.entries(properties)
    .filter(([, property]) => "x-default" in property)
    .map(([name, property]) => ({ ...property, name, default: property["x-default"], unit: property["x-unit"] }));
  return { key: properties[kind.key], settings };
}
