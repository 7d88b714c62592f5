# Helm keeps each release in a Secret of at most 1 MiB, with the files of its chart, but without those of a subchart.
apiVersion: v2
name: content
description: The alert rules and dashboards that the chart gjallarhorn renders
type: application
version: 1.0.0
