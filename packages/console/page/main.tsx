import { render } from 'preact'
import { App } from './app.js'
import { keepFocus } from './parts/focus.js'
import 'uplot/dist/uPlot.min.css'
import './page.css'
import './consumers/consumers.css'
import './workflows/workflows.css'

render(<App />, document.body)
keepFocus()
