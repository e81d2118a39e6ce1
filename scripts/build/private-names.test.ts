import { expect, it } from 'vitest'
import { withSharedPrivateNames } from './private-names.mjs'

it('renames private members in place, anew for each outermost class, and changes no text', () => {
  expect(
    withSharedPrivateNames(
      'class A{#one=`#one ${this.#two}`;#two=class{#own=a.#one}} class B{#two="} #two"}',
    ),
  ).toBe('class A{#a  =`#one ${this.#b  }`;#b  =class{#c  =a.#a  }} class B{#a  ="} #two"}')
})
