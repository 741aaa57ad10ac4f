// `npm run types` generates this module from docs/openapi.json.
import type { components, paths } from './openapi';

export type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

/** The paths that have a method. */
export type Path<M extends Method> = {
  [P in keyof paths]: paths[P][Lowercase<M>] extends object ? P : never;
}[keyof paths];

type Operation<M extends Method, P extends keyof paths> = paths[P][Lowercase<M>];

/** Optional values may also be undefined, and are then left out of the request. */
type Values<T> = { [K in keyof T]: T[K] | (undefined extends T[K] ? undefined : never) };

type Placed<O, Place extends string> = O extends { parameters: Partial<Record<Place, infer T>> }
  ? Values<NonNullable<T>>
  : never;

type Body<O, Type extends string> = O extends { requestBody?: { content: Record<Type, infer T> } } ? T : never;

export type Query<M extends Method, P extends Path<M>> = Placed<Operation<M, P>, 'query'>;

export type Headers<M extends Method, P extends Path<M>> = Placed<Operation<M, P>, 'header'>;

export type Form<M extends Method, P extends Path<M>> = Values<
  Body<Operation<M, P>, 'application/x-www-form-urlencoded'>
>;

export type Json<M extends Method, P extends Path<M>> = Body<Operation<M, P>, 'application/json'>;

/** A named schema of the OpenAPI document. */
export type Schema<Name extends keyof components['schemas']> = components['schemas'][Name];

/** The paths of Pharos' own API. The document describes only the responses of these paths. */
export type OpsPath = `/v3/${'admin' | 'console'}/ops/${string}`;

/** The data in the envelope of a successful response. */
export type Data<M extends Method, P extends Path<M>> =
  Operation<M, P> extends {
    responses: { 200: { content: { 'application/json': { data: infer T } } } };
  }
    ? T
    : never;

/** Makes values required that the server has a default for, but the console always names. */
export type With<T, K extends keyof T> = T & { [N in K]-?: NonNullable<T[N]> };
