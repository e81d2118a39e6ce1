import { readFileSync, writeFileSync } from 'node:fs'
import { describeClusterMetrics } from '@goethe/server'
import { describe, expect, test } from 'vitest'
import { parse } from 'yaml'
import { settingsSchema } from './settings-schema.js'

const chart = new URL('../../deploy/helm/goethe/', import.meta.url)
const schemaFile = new URL('values.schema.json', chart)

// This command updates the schema: UPDATE=schema npx vitest run chart-files
if (process.env['UPDATE'] === 'schema') {
  const schema = JSON.parse(readFileSync(schemaFile, 'utf8'))
  schema.properties.config = settingsSchema()
  writeFileSync(schemaFile, `${JSON.stringify(schema, null, 2)}\n`)
}

test('the chart accepts exactly the settings that the server has', () => {
  const { properties } = JSON.parse(readFileSync(schemaFile, 'utf8'))
  expect(properties.config).toEqual(settingsSchema())
})

describe('alerts and dashboard', async () => {
  const read = (path: string): string => readFileSync(new URL(path, chart), 'utf8')
  const alerts = parse(read('files/alerts.yaml'))
  const dashboard = JSON.parse(read('files/dashboard.json'))
  const operating = readFileSync(new URL('../../docs/operating.md', import.meta.url), 'utf8')
  const documented = new Set(operating.match(/goethe_[a-z_]+/g))
  const clusterMetrics = await describeClusterMetrics()

  const expressions: [string, string][] = [
    ...alerts.groups.flatMap(({ rules }: any) => rules.map((rule: any) => [rule.alert, rule.expr])),
    ...dashboard.panels.flatMap(({ title, targets }: any) =>
      targets.map(({ expr }: any) => [title, expr]),
    ),
  ]

  test.each(expressions)('%s uses metrics that a server has', (_, expression) => {
    const names = (expression.match(/goethe_[a-z_]+/g) ?? []).map((name) =>
      name.replace(/_bucket$/, ''),
    )
    for (const name of names) {
      expect(documented.has(name) || clusterMetrics.includes(name)).toBe(true)
    }
  })

  test('the component for kustomize has the same alerts', () => {
    const rule = parse(
      readFileSync(
        new URL('../../kubernetes/components/alerts/prometheus-rule.yaml', chart),
        'utf8',
      ),
    )
    expect(rule.spec).toEqual(alerts)
  })
})
