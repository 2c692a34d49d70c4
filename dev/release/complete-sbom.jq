# Completes an SBOM of syft with what only Maven knows. $programs and $library are Maven's SBOMs of the programs and of redtier-runtime.
def coordinates: .purl // "" | sub("\\?.*"; "");

# syft guesses the group of a jar without a pom.properties, and a scanner finds no advisories for a wrong group.
def correct_groups:
  ($programs[0].components | group_by([.name, .version]) | map(select(map(.group) | unique | length == 1)[0]) | INDEX("\(.name)@\(.version)")) as $maven
  | .components |= map(
      $maven["\(.name)@\(.version)"] as $known
      | if $known and (coordinates | startswith("pkg:maven/")) then .group = $known.group | .purl = ($known | coordinates) else . end);

# syft cannot recognize the libraries that are shaded into redtier-runtime. $shaded has one GROUP:ARTIFACT or GROUP:* per line.
def add_shaded:
  ($shaded | split("\n")) as $patterns
  | [.components[] | coordinates] as $listed
  | .components += [
      $library[0].components[]
      | select(IN("\(.group):\(.name)", "\(.group):*"; $patterns[]))
      | select(coordinates | IN($listed[]) | not)
    ];

correct_groups | if any(.components[]; .name == "redtier-runtime") then add_shaded else . end
