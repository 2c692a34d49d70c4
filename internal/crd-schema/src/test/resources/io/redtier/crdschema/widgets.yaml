apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: widgets.example.com
spec:
  group: example.com
  names: {kind: Widget, plural: widgets, singular: widget}
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
        scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          x-kubernetes-validations:
            - rule: self.metadata.name.size() < 20
              message: metadata.name is too long; write at most 19 characters
          properties:
            status:
              type: object
              properties:
                replicas: {type: integer}
                phase: {type: string, enum: [Up, Down]}
            spec:
              type: object
              properties:
                replicas: {type: integer, default: 1}
                color: {type: string, enum: [Red, Green], default: Red}
                size: {type: string, maxLength: 4, minLength: 2, pattern: "^[a-z]*$"}
                weight: {type: number, minimum: 0, exclusiveMinimum: true, maximum: 2.5}
                even: {type: integer, multipleOf: 2}
                note: {type: string, nullable: true, default: none}
                born: {type: string, format: date-time}
                quota:
                  x-kubernetes-int-or-string: true
                  anyOf: [{type: integer}, {type: string}]
                  x-kubernetes-validations:
                    - rule: "type(self) == int ? self >= 0 : isQuantity(self) && !quantity(self).isLessThan(quantity('0'))"
                      message: write a quantity that is not negative, as 1Gi
                limits:
                  type: object
                  default: {}
                  properties:
                    cpu: {type: integer, default: 2}
                    namespace: {type: string, default: here}
                    a-b: {type: integer, default: 1}
                  x-kubernetes-validations:
                    - rule: "!has(self.__namespace__) || self.__namespace__ != 'there' && self.a__dash__b > 0"
                      message: not there
                tags:
                  type: array
                  maxItems: 2
                  x-kubernetes-list-type: set
                  items: {type: string}
                ports:
                  type: array
                  minItems: 1
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: {type: string}
                      protocol: {type: string, default: TCP}
                      number:
                        type: integer
                        x-kubernetes-validations:
                          - rule: self >= oldSelf
                            message: a port only grows
                steps:
                  type: array
                  items:
                    type: object
                    properties:
                      at:
                        type: integer
                        x-kubernetes-validations:
                          - rule: self < 100
                            messageExpression: "'%d is too late; write at most %d'.format([self, 99])"
                parts:
                  type: object
                  maxProperties: 2
                  minProperties: 1
                  additionalProperties:
                    type: object
                    properties:
                      kind: {type: string, default: plain}
                      frozen:
                        type: string
                        maxLength: 8
                        x-kubernetes-validations:
                          - rule: self == oldSelf
                            messageExpression: "'was ' + oldSelf + '; leave it'"
                            reason: FieldValueForbidden
                      first: {type: integer}
                      last: {type: integer}
                    x-kubernetes-validations:
                      - rule: "!has(self.first) || has(self.last)"
                        reason: FieldValueRequired
                        fieldPath: .last
                        message: first needs last
                      - rule: "!has(self.last) || self.last > self.first"
                        fieldPath: .last
                        messageExpression: "1 / 0 == 1 ? 'never' : 'seen'"
                        message: last must be greater than first
                once:
                  type: integer
                  x-kubernetes-validations:
                    - rule: "oldSelf.hasValue() || self == 0"
                      optionalOldSelf: true
                      message: starts at 0
                free:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  properties:
                    known:
                      type: object
                      properties: {inside: {type: integer}}
                template:
                  type: object
                  x-kubernetes-embedded-resource: true
                  properties:
                    spec: {type: object, properties: {image: {type: string}}}
