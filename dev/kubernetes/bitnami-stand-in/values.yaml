auth: {password: ""}
sentinel: {enabled: false}
