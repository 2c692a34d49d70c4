# Rules next to their budget: a definition with this schema of "spec" is taken if LIMIT is what "fits". If it is one more, the
# expression at "field" is refused, and the factor is named.
- name: a pattern for each element of a list in a list
  fits: 159
  factor: "1.003546"
  field: .properties[users].items.properties[keys].x-kubernetes-validations[0].rule
  schema:
    type: object
    properties:
      users:
        type: array
        maxItems: 128
        items:
          type: object
          properties:
            keys:
              type: array
              maxItems: LIMIT
              items: {type: string, maxLength: 200}
              x-kubernetes-validations:
              - {rule: "self.all(k, k.matches('^[^[:space:][:cntrl:]]+$'))"}
- name: every element compared with every other
  fits: 577
  factor: "1.002657"
  field: .x-kubernetes-validations[0].rule
  schema:
    type: object
    properties:
      names: {type: array, maxItems: LIMIT, items: {type: string, maxLength: 63}}
    x-kubernetes-validations:
    - {rule: "self.names.all(x, self.names.exists_one(y, x == y))"}
- name: a loop in a loop, whose list is named after another field
  fits: 1783
  factor: "1.000111"
  field: .x-kubernetes-validations[0].rule
  schema:
    type: object
    properties:
      groups:
        type: array
        maxItems: LIMIT
        items:
          type: object
          properties:
            name: {type: string, maxLength: 100}
            members: {type: array, maxItems: 5000, items: {type: string, maxLength: 20}}
    x-kubernetes-validations:
    - {rule: "self.groups.all(g, g.members.all(m, g.name == m))"}
- name: strings without a limit, in a map
  fits: 31
  factor: "1.006637"
  field: .additionalProperties.x-kubernetes-validations[1].rule
  schema:
    type: object
    maxProperties: LIMIT
    additionalProperties:
      type: string
      x-kubernetes-validations:
      - {rule: "self.startsWith('/') || self.endsWith('/')"}
      - {rule: "self.contains('redis://')"}
- name: a list without a limit around
  fits: 42
  factor: "1.040510"
  field: .properties[list].items.x-kubernetes-validations[0].rule
  schema:
    type: object
    properties:
      list:
        type: array
        items:
          type: object
          required: [name, size]
          properties:
            name: {type: string, maxLength: LIMIT}
            size: {type: integer, default: 1}
          x-kubernetes-validations:
          - {rule: "self.name.lowerAscii() == self.name && self.size > 0"}
- name: made strings
  fits: 4130
  factor: "1.000034"
  field: .x-kubernetes-validations[0].rule
  schema:
    type: object
    properties:
      text: {type: string, maxLength: LIMIT}
      part: {type: string, maxLength: 12}
      letter: {type: string, enum: [a, bcd]}
    x-kubernetes-validations:
    - rule: >-
        self.text.replace('ab', self.part).split(',').all(s, s.trim() + self.letter != self.part
        && !(self.letter in ['x', 'y'])) ? self.text.upperAscii().indexOf('A') > 3 : self.part < self.letter
- name: lists made of lists
  fits: 998
  factor: "1.001700"
  field: .x-kubernetes-validations[0].rule
  schema:
    type: object
    properties:
      list:
        type: array
        maxItems: LIMIT
        items:
          type: object
          required: [name]
          properties:
            name: {type: string, maxLength: 63}
            weight: {type: number}
    x-kubernetes-validations:
    - rule: >-
        self.list.filter(e, has(e.weight) && e.weight > 0.5).map(e, e.name).all(n, self.list.exists(e, e.name ==
        n && n.matches('^[a-z]+$')))
- name: quantities, and what can be a number
  fits: 9727
  factor: "1.000039"
  field: .x-kubernetes-validations[0].rule
  schema:
    type: object
    maxProperties: LIMIT
    additionalProperties: {x-kubernetes-int-or-string: true, maxLength: 20}
    x-kubernetes-validations:
    - rule: >-
        self.all(k, type(self[k]) == int ? self[k] >= 0 : isQuantity(self[k]) &&
        !quantity(self[k]).isLessThan(quantity('1Mi')) && quantity(self[k]) == quantity(self['a']))
- name: what it was before
  fits: 2234
  factor: "1.000387"
  field: .x-kubernetes-validations[0].rule
  schema:
    type: object
    properties:
      list: {type: array, maxItems: LIMIT, items: {type: string, maxLength: 30}}
    x-kubernetes-validations:
    - rule: >-
        oldSelf.list.all(x, x in self.list) && sets.contains(self.list, oldSelf.list)
- name: what may have been before
  fits: 1288
  factor: "1.001039"
  field: .x-kubernetes-validations[0].rule
  schema:
    type: object
    properties:
      list: {type: array, maxItems: LIMIT, items: {type: string, maxLength: 30}}
    x-kubernetes-validations:
    - optionalOldSelf: true
      rule: >-
        oldSelf.hasValue() ? self.list.all(x, x in oldSelf.value().list) : self.list.map(x, x + 'a').all(x,
        self.list.exists(y, x == y))
- name: names that rules write differently, times and bytes
  fits: 267
  factor: "1.005697"
  field: .x-kubernetes-validations[0].rule
  schema:
    type: object
    properties:
      namespace: {type: string, maxLength: 63}
      a-b: {type: array, maxItems: LIMIT, items: {type: string, format: date-time}}
      for: {type: string, format: duration}
      blob: {type: string, format: byte, maxLength: 1000}
    x-kubernetes-validations:
    - rule: >-
        self.a__dash__b.all(t, self.a__dash__b.all(u, t < u || self.__for__ > duration('1h') ||
        string(self.blob) == self.__namespace__))
- name: a message
  fits: 466
  factor: "1.003959"
  field: .x-kubernetes-validations[0].messageExpression
  schema:
    type: object
    properties:
      list: {type: array, maxItems: LIMIT, items: {type: string, maxLength: 100}}
    x-kubernetes-validations:
    - rule: self.list.size() > 1
      messageExpression: "'twice: %s'.format([self.list.filter(x, self.list.exists(y, y == x))])"
