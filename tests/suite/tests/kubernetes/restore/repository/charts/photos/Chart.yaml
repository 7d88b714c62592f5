{apiVersion: v2, name: photos, version: 1.0.0}
