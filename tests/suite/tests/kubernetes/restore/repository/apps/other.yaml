# It stays when the directory `media` is deleted.
{apiVersion: v1, kind: Namespace, metadata: {name: other}}
