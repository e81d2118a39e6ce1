import Theme from 'vitepress/theme-without-fonts'
import './layout.css'

export default Theme
