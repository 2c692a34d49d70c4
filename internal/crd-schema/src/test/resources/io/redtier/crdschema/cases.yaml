# What an API server (kube-apiserver 1.36) does with Widgets. "sent" and "stored" are the spec of what a client sends
# and of what is stored before; the outcome is the spec that is stored ("admitted") or the errors ("causes").
- name: unknown fields go, also inside of lists, maps and what lies in preserved fields
  sent: {colour: Red, limits: {gpu: 1}, ports: [{name: a, x: 1}], parts: {p: {y: 1}}, free: {any: {z: 1}, known: {inside: 1, out: 2}}}
  admitted:
    replicas: 1
    color: Red
    note: none
    limits: {cpu: 2, namespace: here, a-b: 1}
    ports: [{name: a, protocol: TCP}]
    parts: {p: {kind: plain}}
    free: {any: {z: 1}, known: {inside: 1}}
- name: an embedded resource keeps its metadata
  sent: {template: {apiVersion: v1, kind: Pod, metadata: {name: a, labels: {b: c}}, spec: {image: i, other: 1}}}
  admitted:
    replicas: 1
    color: Red
    note: none
    limits: {cpu: 2, namespace: here, a-b: 1}
    template: {apiVersion: v1, kind: Pod, metadata: {name: a, labels: {b: c}}, spec: {image: i}}
- name: null is absent unless it is allowed
  sent: {color: null, size: null, note: null, limits: {cpu: null}}
  admitted:
    replicas: 1
    color: Red
    note: null
    limits: {cpu: 2, namespace: here, a-b: 1}
- name: wrong types stop the rules
  sent: {replicas: many, tags: a, limits: [], quota: true, steps: [{at: 100}]}
  causes:
    - 'spec.tags: Invalid value: "string": spec.tags in body must be of type array: "string"'
    - 'spec.limits: Invalid value: "array": spec.limits in body must be of type object: "array"'
    - 'spec.replicas: Invalid value: "string": spec.replicas in body must be of type integer: "string"'
    - 'spec.quota: Invalid value: "boolean": spec.quota in body must be of type integer,string: "boolean"'
    - '<nil>: Invalid value: "": "spec.quota" must validate at least one schema (anyOf)'
    - 'spec.quota: Invalid value: "boolean": spec.quota in body must be of type integer: "boolean"'
    - '.spec.replicas: Invalid value: 0: .spec.replicas accessor error: many is of the type string, expected int64'
    - '<nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation'
- name: values out of range
  sent: {size: A, weight: 0, even: 3, parts: {}, ports: []}
  causes:
    - 'spec.ports: Invalid value: 0: spec.ports in body should have at least 1 items'
    - 'spec.size: Invalid value: "A": spec.size in body should be at least 2 chars long'
    - 'spec.parts: Invalid value: 0: spec.parts in body should have at least 1 properties'
    - 'spec.weight: Invalid value: 0: spec.weight in body should be greater than 0'
    - 'spec.even: Invalid value: 3: spec.even in body should be a multiple of 2'
- name: more values out of range
  sent: {weight: 2.6, color: Blue, size: abcde, tags: [a, b, c], parts: {a: {}, b: {}, c: {}}, born: yesterday}
  causes:
    - 'spec.born: Invalid value: "yesterday": spec.born in body must be of type date-time: "yesterday"'
    - 'spec.size: Too long: may not be more than 4 bytes'
    - 'spec.parts: Too many: 3: must have at most 2 items'
    - 'spec.tags: Too many: 3: must have at most 2 items'
    - 'spec.weight: Invalid value: 2.6: spec.weight in body should be less than or equal to 2.5'
    - 'spec.color: Unsupported value: "Blue": supported values: "Red", "Green"'
    - '<nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation'
- name: duplicates in a set and in a map
  sent: {tags: [a, a], ports: [{name: p}, {name: q}, {name: p}]}
  causes:
    - 'spec.tags[1]: Duplicate value: "a"'
    - 'spec.ports[2]: Duplicate value: {"name":"p"}'
- name: a map key is required
  sent: {ports: [{protocol: UDP}]}
  causes:
    - 'spec.ports[0].name: Required value'
    - '<nil>: Invalid value: null: some validation rules were not checked because the object was invalid; correct the existing errors to complete validation'
- name: numbers and texts as quantities
  sent: {quota: -1}
  causes:
    - 'spec.quota: Invalid value: -1: write a quantity that is not negative, as 1Gi'
- name: a text that is no quantity
  sent: {quota: a lot}
  causes:
    - 'spec.quota: Invalid value: "a lot": write a quantity that is not negative, as 1Gi'
- name: a negative quantity
  sent: {quota: "-1Gi"}
  causes:
    - 'spec.quota: Invalid value: "-1Gi": write a quantity that is not negative, as 1Gi'
- name: names that are reserved in rules
  sent: {limits: {namespace: there}}
  causes:
    - 'spec.limits: Invalid value: not there'
- name: a message that is made for the value
  sent: {steps: [{at: 1}, {at: 100}]}
  causes:
    - 'spec.steps[1].at: Invalid value: 100: 100 is too late; write at most 99'
- name: reason and path of the field, a broken message expression falls back, an evaluation error is reported
  sent: {parts: {a: {first: 1}, b: {first: 2, last: 1}}}
  causes:
    - 'spec.parts[a].last: Required value: first needs last'
    - 'spec.parts[b].last: Invalid value: last must be greater than first'
- name: an evaluation error is reported
  sent: {parts: {b: {last: 1}}}
  causes:
    - 'spec.parts[b]: Invalid value: "object": no such key: first evaluating rule: last must be greater than first'
- name: a transition rule holds for a value that was there, in a map
  stored: {parts: {a: {frozen: x}, b: {}}}
  sent: {parts: {a: {frozen: y}, b: {frozen: z}}}
  causes:
    - 'spec.parts[a].frozen: Forbidden: was x; leave it'
- name: a transition rule follows the keys of a list
  stored: {ports: [{name: a, number: 5}, {name: b, number: 1}]}
  sent: {ports: [{name: b, number: 2}, {name: a, number: 4}, {name: c, number: 0}]}
  causes:
    - 'spec.ports[1].number: Invalid value: 4: a port only grows'
- name: a transition rule that also holds on creation
  sent: {once: 1}
  causes:
    - 'spec.once: Invalid value: 1: starts at 0'
- name: and on an update of what was not there
  stored: {}
  sent: {once: 2}
  causes:
    - 'spec.once: Invalid value: 2: starts at 0'
- name: and has the old value where there is one
  stored: {once: 0}
  sent: {once: 2}
  admitted:
    replicas: 1
    color: Red
    note: none
    limits: {cpu: 2, namespace: here, a-b: 1}
    once: 2
- name: scale must be possible
  sent: {replicas: -1}
  causes:
    - '.spec.replicas: Invalid value: -1: should be a non-negative integer'
