# Converts the version $version of a CRD to a JSON Schema that rejects unknown fields, as kubectl does.
def convert:
  (if .properties then .properties |= map_values(convert) else . end)
  | (if .items then .items |= convert else . end)
  | (if (.additionalProperties | type) == "object" then .additionalProperties |= convert else . end)
  | (if .properties and (.["x-kubernetes-preserve-unknown-fields"] | not) then .additionalProperties //= false else . end)
  | (if .["x-kubernetes-int-or-string"] then del(.anyOf) | .type = ["integer", "string"] else . end)
  | (if .nullable and .type then .type = ([.type, "null"] | flatten) else . end)
  # A CRD requires some fields with a validation rule, so that the error has a remedy.
  | ([.properties // {} | to_entries[] | select(.value.description // "" | startswith("Required. ")) | .key] as $ruled
    | if $ruled == [] then . else .required = (.required + $ruled | unique) end)
  # The API server applies defaults before it checks for required fields.
  | (if .required then .required -= [.properties // {} | to_entries[] | select(.value | has("default")) | .key] else . end)
  | (if .exclusiveMinimum == true then .exclusiveMinimum = .minimum else del(.exclusiveMinimum) end)
  | (if .exclusiveMaximum == true then .exclusiveMaximum = .maximum else del(.exclusiveMaximum) end)
  | with_entries(select(.key | startswith("x-kubernetes-") or . == "nullable" | not));

.spec as $crd
# All versions have the same fields, and only v1 describes them.
| $crd.versions[] | select(.name == "v1") | .schema.openAPIV3Schema
| convert
| .properties.apiVersion = {type: "string", enum: ["\($crd.group)/\($version)"]}
| .properties.kind = {type: "string", enum: [$crd.names.kind]}
| .properties.metadata = {type: "object"}
| .required = (["apiVersion", "kind"] + .required | unique)
| {"$schema": "http://json-schema.org/draft-07/schema#", title: $crd.names.kind} + .
