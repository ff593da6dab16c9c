// Compiles if the dashboard is what Grafana's own types say. The test puts it in place of the comment.
import { type Dashboard, ThresholdsMode } from '@grafana/schema';

export const dashboard: Dashboard = /* dashboard */;

// @ts-expect-error types that take this would take anything
export const wrong: Dashboard = { schemaVersion: 41, panels: [{ type: 'timeseries', gridPos: { x: 0 } }] };
