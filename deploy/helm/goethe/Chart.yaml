apiVersion: v2
name: goethe
description: Servers of the event log Goethe, on PostgreSQL or as a cluster with its own disks
type: application
version: 0.15.0
appVersion: 0.15.0
kubeVersion: '>=1.27.0-0'
