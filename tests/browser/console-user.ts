/** What a user does in a page of the console, and what they see there. */
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import { waitMs } from './console-host'

export class ConsoleUser {
  readonly page: Page
  readonly dialog: Locator
  readonly #problems: string[] = []

  constructor(page: Page) {
    this.page = page
    this.dialog = page.getByRole('dialog')
    page.on('pageerror', ({ message }) => this.#problems.push(message))
  }

  /** Loads the console anew. */
  async open(place: string): Promise<void> {
    await this.page.goto('about:blank')
    await this.page.goto(`#/${place}`)
  }

  /** A page that becomes visible asks at once for all that it would ask for regularly. */
  async returnToTab(): Promise<void> {
    await this.page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))
  }

  /** Confirms a dialog after `step`. Requests wait meanwhile, so that no refresh shows the step's effect before. */
  async confirmAfter(name: string, step: () => Promise<unknown>): Promise<void> {
    const { promise: resumed, resolve: resume } = Promise.withResolvers<void>()
    await this.page.route(/\/v1\//, (route) => resumed.then(() => route.continue()))
    await step()
    await this.confirm(name)
    resume()
  }

  button(name: string): Locator {
    return this.page.getByRole('button', { name, exact: true })
  }

  confirm(name: string): Promise<void> {
    return this.dialog.getByRole('button', { name, exact: true }).click()
  }

  /** Waits until the texts of these elements pass an assertion. */
  assertTexts(selector: string): ReturnType<typeof expect.poll<string[]>> {
    return expect.poll(() => this.page.locator(selector).allTextContents(), {
      timeout: waitMs,
      message: `${selector} in ${this.page.url()}`,
    })
  }

  /** Fills a field of the dialog, and waits for this preview. */
  async assertPreview(label: string, text: string, preview: RegExp): Promise<void> {
    const field = this.dialog.getByLabel(label)
    await field.fill('')
    await field.fill(text)
    await this.assertTexts('dialog .warning').toEqual([expect.stringMatching(preview)])
  }

  /** Waits for the outcome of an action. */
  async assertOutcome(look: 'success' | 'problem', text: RegExp): Promise<void> {
    await this.assertTexts(`.outcome .${look} p`).toEqual([expect.stringMatching(text)])
  }

  async copies(form: string): Promise<string> {
    await this.page.locator('.menu').evaluate((menu: HTMLDetailsElement) => (menu.open = true))
    await this.button(form).click()
    await this.button('Copied').first().waitFor()
    return this.page.evaluate(() => navigator.clipboard.readText())
  }

  /** Fails if the page has thrown. */
  async leave(): Promise<void> {
    await this.page.close()
    expect(this.#problems).toEqual([])
  }
}
