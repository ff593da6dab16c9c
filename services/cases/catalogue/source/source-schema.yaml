# What a source may say for one region, as a JSON Merge Patch on item-schema.yaml: `null` removes a rule. checks.py adds what
# repeats other lists: the kinds of questions, the facts of `applicant`, and the keys of a document and of a field.
required: [code, name, department, region]
allOf: null
properties:
  region: {type: [string, integer]}
  keywords: {type: [array, object], maxItems: 50, items: {type: string, minLength: 1, maxLength: 60}}
  fee: {type: [number, string, object], minimum: 0, maximum: 999999999, pattern: "^[0-9]+([.][0-9]{1,2})?$"}
  documents:
    type: [object, array]
    maxProperties: 50
    propertyNames: {$ref: "#/$defs/code"}
    additionalProperties:
      type: [string, object]
      minLength: 1
      additionalProperties: false
      required: [name]
      properties: {code: null, optional: {type: boolean}, if: {$ref: "#/$defs/if"}}
  steps:
    items:
      type: [string, object]
      minLength: 1
      required: [name]
      properties:
        by: {enum: [officer, clerk, applicant]}
        if: {$ref: "#/$defs/if"}
        not_passed: {properties: {if: {$ref: "#/$defs/if"}}}
        asks: {$ref: "#/$defs/questions", maxProperties: 30}
        files: {type: [string, object], minLength: 1}
    # a graph as in a description, or a plain list
    if: {contains: {type: object, required: [next]}}
    then:
      items: {type: object, required: [code, role, next], propertyNames: {not: {enum: [by, asks, if]}}, properties: {files: {type: object}}}
    else: {items: {propertyNames: {not: {enum: [role, form]}}}, uniqueItems: true, maxItems: 25}
  result:
    type: [string, object]
    minLength: 1
    required: null
    dependentRequired: null
    properties: {shared: {type: boolean}, asks: {$ref: "#/$defs/questions", maxProperties: 30}}
  questions: {type: [object, array], maxProperties: 50, additionalProperties: {$ref: "#/$defs/languages"}}
  applicant: {type: [array, boolean], not: {const: true}, uniqueItems: true}
  translations: {type: object, maxProperties: 200, additionalProperties: {$ref: "#/$defs/languages", type: object}}
  situations_reworded: {type: object, maxProperties: 500, additionalProperties: {type: string, minLength: 1}}
  usual_steps:
    type: object
    propertyNames: {enum: [apply, accept, correct, issue, refuse]}
    additionalProperties: {required: null, properties: {code: null, role: null, next: null}}
  lifted:
    type: object
    # whose item it is and who may apply is never a matter of spelling
    propertyNames: {not: {enum: [code, official_code, version, online, external, service, department, authority, region, audience, assurance, verified_identity, handling, agents, automatic, parts]}}
    additionalProperties: {type: object, required: [digest, patch]}
  parts: {minItems: null, items: {required: [item], properties: {optional: {type: boolean}, fields: {minProperties: null}}}}
  # by region; `joint_proposal` writes it
  proposed:
    type: object
    additionalProperties:
      type: object
      properties:
        properties: {type: object, additionalProperties: {$ref: "#/$defs/keywords"}}
        required: {$ref: "#/$defs/names"}
        allOf: {type: array, items: {type: object}}
        layout: {$ref: "#/properties/layout"}
        example: {type: object}
        persons: {$ref: "#/properties/persons"}
        audience: {$ref: "#/properties/audience"}
        documents: {type: object}
  rules: {type: array, maxItems: 50, items: {type: object}}
  asks:
    type: object
    maxProperties: 30
    additionalProperties: {$ref: "#/$defs/questions"}
$defs:
  questions:
    type: object
    minProperties: 1
    maxProperties: 100
    propertyNames: {pattern: "^[a-z][a-z0-9_]{0,39}$"}
    properties: {if: {$ref: "#/$defs/if"}}
    additionalProperties: {$ref: "#/$defs/question"}
  if:
    type: object
    minProperties: 1
    additionalProperties: &test
      type: [string, boolean, array, object]
      minItems: 1
      items: {type: [string, boolean]}
      minProperties: 1
      additionalProperties: false
      properties: {from: {type: [number, string]}, to: {type: [number, string]}}
    patternProperties:
      "^any-of(-[0-9])?$": {type: object, minProperties: 1, propertyNames: {pattern: "^[a-z0-9_]+$"}, additionalProperties: *test}
  # a float has 15 exact digits
  limit: {type: number, minimum: -999999999999999, maximum: 999999999999999}
  operands: {type: array, items: {type: [string, number]}}
  languages: {type: [string, object], minLength: 1, maxLength: 5000}
  question:
    type: [string, object]
    minLength: 1
    additionalProperties: false
    required: [title]
    properties:
      optional: {type: boolean}
      choices:
        type: [object, array]
        minProperties: 1
        maxProperties: 500
        propertyNames: {minLength: 1, maxLength: 100}
        additionalProperties: {$ref: "#/$defs/languages"}
        minItems: 1
        maxItems: 500
        uniqueItems: true
        items: {type: string, minLength: 1, maxLength: 100}
      several: {type: boolean}
      other: {type: boolean}
      rows: {$ref: "#/$defs/questions", maxProperties: 30}
      sum: {$ref: "#/$defs/operands", minItems: 1, maxItems: 30}
      product: {$ref: "#/$defs/operands", minItems: 2, maxItems: 10}
      difference: {$ref: "#/$defs/operands", minItems: 2, maxItems: 2}
      quotient: {$ref: "#/$defs/operands", minItems: 2, maxItems: 2}
      share: {$ref: "#/$defs/operands", minItems: 2, maxItems: 2}
      if: {$ref: "#/$defs/if"}
      unit: {$ref: "#/$defs/languages"}
      min: {$ref: "#/$defs/limit"}
      max: {$ref: "#/$defs/limit"}
      length: {type: integer, minimum: 1, maximum: 100}
      letters: {type: boolean}
      example: {type: [string, number, boolean, array]}
      schema:
        type: object
        properties: {enum: {type: array, items: {type: [string, integer]}}, format: {type: [string, "null"]}, maxLength: {type: integer}}
    dependentSchemas:
      rows: &entries {properties: {min: {maximum: 200}, max: {maximum: 200}}}
      several: *entries
    if:
      anyOf:
        - {required: [kind], properties: {kind: {enum: [amount, decimal]}}}
        - {required: [sum]}
        - {required: [product]}
        - {required: [difference]}
        - {required: [quotient]}
        - {required: [share]}
    else:
      properties: {min: {type: integer}, max: {type: integer}}
      if: {required: [kind], properties: {kind: {const: number}}}
      else: {properties: {min: {minimum: 1, maximum: 5000}, max: {minimum: 1, maximum: 5000}}}
    allOf:
      - if: {required: [kind], properties: {kind: {const: choice}}}
        then: {required: [choices]}
  # what is checked before the source is split by region
  whole:
    properties:
      regions:
        type: object
        minProperties: 1
        maxProperties: 200
        propertyNames: {pattern: "^[1-9][0-9]{5}([0-9]{3}|[0-9]{6})?$"}
        additionalProperties:
          type: [object, "null"]
          # siblings issue one kind of result, so they must agree on what it states
          propertyNames: {not: {enum: [region, regions, service, version, result]}}
          properties: {code: {type: string}}
