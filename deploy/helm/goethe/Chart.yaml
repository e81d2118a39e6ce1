apiVersion: v2
name: goethe
description: A cluster of the event log Goethe, whose members agree by a Lease
type: application
version: 0.4.0
appVersion: 0.4.0
kubeVersion: '>=1.27.0-0'
