apiVersion: v2
name: board
description: A Deployment with a rolling update, and no value for pod labels
version: 0.1.0
